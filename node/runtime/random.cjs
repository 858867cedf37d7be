'use strict'

// The default draw: 32 random bits, signed.
const random = () => (Math.random() * 2 ** 32) | 0

module.exports = { random }
