// @ts-check
'use strict'

// Stands in for the native functions of the analysis, in a package that was built without them.

module.exports = new Proxy(
  {},
  {
    get: (_, name) => () => {
      const why =
        `${String(name)} needs the analysis, and this copartition was built without it: ` +
        'install it again without COPARTITION_ANALYSIS=off'
      throw Object.assign(new Error(why), { code: 'no_analysis' })
    },
  },
)
