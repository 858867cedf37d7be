export * from './node-rdkafka.js'

import * as all from './node-rdkafka.js'
export default all
