// @ts-check
'use strict'

// Replaces the native module in `analysis.cjs` if the package was built without the topic analysis
// functions. Every property of this stub is a function that throws an error with a hint.

module.exports = new Proxy(
  {},
  {
    get: (_, functionName) => () => {
      const message =
        `${String(functionName)} needs the analysis, and this copartition was built without it: ` +
        'install it again without COPARTITION_ANALYSIS=off'
      throw Object.assign(new Error(message), { code: 'no_analysis' })
    },
  },
)
