// @ts-check
'use strict'

// The OAuth token for the admin client beside a producer of @confluentinc/kafka-javascript.
//
// The admin client never gets the user's token provider. The client ends the process if a provider
// throws, or answers after the connection has closed (1.11.1, lib/client.js). The admin client uses
// the producer's token instead, so it can also log in while the provider is down.

/**
 * @typedef {object} Token
 * @property {string} tokenValue
 * @property {number} lifetime When the token expires, in milliseconds since 1970.
 * @property {string} principal
 * @property {unknown} extensions
 * @typedef {(error: unknown, token?: Token) => void} Done
 * @typedef {(config: string, done: Done) => Promise<Token> | void} Provider
 * @typedef {(value: string, lifetime: number, principal: string, list: string[] | null) => void} SetToken
 * @typedef {{ setOAuthBearerToken?: SetToken }} NativeClient
 */

class SharedToken {
  /** @type {Token | undefined} */
  #token
  #isFromProducer = false
  /** @type {NativeClient | undefined} */
  #followed
  /** @type {Done | undefined} */
  #toAdmin

  /**
   * Keeps each token that the producer gets from now on.
   *
   * @param {NativeClient | undefined} client
   */
  follow(client) {
    if (client === this.#followed || !client?.setOAuthBearerToken) return
    this.#followed = client
    this.#isFromProducer = false
    const own = client.setOAuthBearerToken.bind(client)
    client.setOAuthBearerToken = (...given) => {
      own(...given)
      const [tokenValue, lifetime, principal, list] = given
      const extensions = new Map(
        list?.flatMap((name, at) => (at % 2 ? [] : [[name, list[at + 1]]])),
      )
      this.#isFromProducer = true
      this.#keep({ tokenValue, lifetime, principal, extensions })
    }
  }

  /**
   * Returns the admin client's provider. It calls the user's provider only if the producer got its
   * token before `follow`. Otherwise the producer renews the token for both.
   *
   * @param {Provider} provider
   * @returns {Provider}
   */
  inPlaceOf(provider) {
    return (config, done) => {
      this.#toAdmin = done
      if (this.#token && this.#token.lifetime > Date.now()) done(null, this.#token)
      else if (!this.#isFromProducer) void this.#ask(provider, config)
    }
  }

  /** Passes nothing more to the admin client, which is about to disconnect. */
  detach() {
    this.#toAdmin = undefined
  }

  /**
   * @param {Provider} provider
   * @param {string} config
   */
  async #ask(provider, config) {
    /** @type {Done} */
    const settle = (cause, token) => {
      if (!cause && token) this.#keep(token)
      // The client changes the error's message, so it must not get the user's own object.
      else this.#toAdmin?.(new Error('the token provider failed', { cause }))
    }
    try {
      const result = provider(config, settle)
      if (typeof result?.then === 'function') settle(null, await result)
    } catch (error) {
      settle(error)
    }
  }

  /** @param {Token} token */
  #keep(token) {
    this.#token = token
    this.#toAdmin?.(null, token)
  }
}

module.exports = { SharedToken }
