// @ts-check
'use strict'

// Shares the OAuth token of a producer of @confluentinc/kafka-javascript with the admin client of
// `confluent_admin.cjs`.
//
// A token provider is the user's function that fetches a token. The admin client never gets it
// directly, because the library crashes the process if a provider throws, or responds after the
// connection has closed (1.11.1, lib/client.js). The admin client reuses the producer's token
// instead, so it can also authenticate while the provider is down.

/**
 * @typedef {object} Token
 * @property {string} tokenValue
 * @property {number} lifetime When the token expires, in milliseconds since 1970.
 * @property {string} principal
 * @property {unknown} extensions
 */

/**
 * @typedef {(error: unknown, token?: Token) => void} TokenCallback
 * @typedef {(config: string, callback: TokenCallback) => Promise<Token> | void} TokenProvider
 */

/**
 * @callback SetToken
 * @param {string} tokenValue
 * @param {number} lifetime
 * @param {string} principal
 * @param {string[] | null} extensions Names and values, alternating.
 * @returns {void}
 */

/** @typedef {{ setOAuthBearerToken?: SetToken }} NativeClient The producer's librdkafka handle. */

/** Stores the latest token, and passes it on to the admin client. */
class SharedToken {
  /** @type {Token | undefined} */
  #token
  /** Whether a token has been captured from the current producer client. */
  #hasCapturedToken = false
  /** @type {NativeClient | undefined} */
  #producerClient
  /** @type {TokenCallback | undefined} Delivers a token to the admin client. */
  #adminCallback

  /**
   * Patches the producer's native client, to capture each token that it gets from now on.
   *
   * @param {NativeClient | undefined} client
   */
  captureFrom(client) {
    if (client === this.#producerClient || !client?.setOAuthBearerToken) return
    this.#producerClient = client
    this.#hasCapturedToken = false

    const originalSetToken = client.setOAuthBearerToken.bind(client)
    client.setOAuthBearerToken = (...args) => {
      originalSetToken(...args)
      const [tokenValue, lifetime, principal, extensionList] = args
      const extensions = pairsToMap(extensionList ?? [])
      this.#hasCapturedToken = true
      this.#publish({ tokenValue, lifetime, principal, extensions })
    }
  }

  /**
   * Returns the token provider for the admin client. It calls the user's provider only if the
   * producer got its token before `captureFrom`. Otherwise the producer renews the token for both.
   *
   * @param {TokenProvider} userProvider
   * @returns {TokenProvider}
   */
  createAdminProvider(userProvider) {
    return (config, callback) => {
      this.#adminCallback = callback
      if (this.#token && this.#token.lifetime > Date.now()) {
        callback(null, this.#token)
      } else if (!this.#hasCapturedToken) {
        void this.#fetchToken(userProvider, config)
      }
    }
  }

  /** Stops passing tokens and errors to the admin client, which is about to disconnect. */
  detachAdmin() {
    this.#adminCallback = undefined
  }

  /**
   * Calls the user's provider, which may use its callback or return a promise.
   *
   * @param {TokenProvider} userProvider
   * @param {string} config
   */
  async #fetchToken(userProvider, config) {
    /** @type {TokenCallback} */
    const settle = (error, token) => {
      if (!error && token) {
        this.#publish(token)
      } else {
        // The library changes the message of this error, so it must not be the user's own object.
        this.#adminCallback?.(new Error('the token provider failed', { cause: error }))
      }
    }

    try {
      const result = userProvider(config, settle)
      if (typeof result?.then === 'function') settle(null, await result)
    } catch (error) {
      settle(error)
    }
  }

  /**
   * Stores a token, and passes it to the admin client if one is attached.
   *
   * @param {Token} token
   */
  #publish(token) {
    this.#token = token
    this.#adminCallback?.(null, token)
  }
}

/**
 * Converts `[name, value, name, value, ...]` to a map.
 *
 * @param {string[]} namesAndValues
 */
function pairsToMap(namesAndValues) {
  const map = new Map()
  for (let index = 0; index < namesAndValues.length; index += 2) {
    map.set(namesAndValues[index], namesAndValues[index + 1])
  }
  return map
}

module.exports = { SharedToken }
