export * from './platformatic.js'

import * as all from './platformatic.js'
export default all
