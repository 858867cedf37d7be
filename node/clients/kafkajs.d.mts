export * from './kafkajs.js'

import * as all from './kafkajs.js'
export default all
