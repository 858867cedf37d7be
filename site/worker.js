// Answers questions, away from the page: a large file takes a while.

// The module that reads files and knows all serializers is larger: the first answer does not wait for it.
const modules = {}

class DownloadError extends Error {}

/** Returns the bytes at an address. */
async function download(url) {
  try {
    const response = await fetch(url)
    if (response.ok) return await response.arrayBuffer()
  } catch (cause) {
    throw new DownloadError(url, { cause })
  }
  throw new DownloadError(url)
}

/** Downloads and compiles a module. After a failure, the next question tries again. */
async function load(name) {
  try {
    return await WebAssembly.compile(await download(name))
  } catch (error) {
    delete modules[name]
    throw error
  }
}

const [encoder, decoder] = [new TextEncoder(), new TextDecoder()]

onmessage = async ({ data: { id, question, file } }) => {
  postMessage({ id, answer: await answer(question, file) })
}

/** Returns the bytes of a file, or of the one at `file.url`. */
async function read(file) {
  return new Uint8Array(await (file.url ? download(file.url) : file.arrayBuffer()))
}

async function answer(question, file) {
  try {
    // A new one each time: the memory that a large file needed is then free again.
    const name = file || question.key ? 'copartition.wasm' : 'copartition-keys.wasm'
    const { exports } = new WebAssembly.Instance(await (modules[name] ??= load(name)))
    const room = (bytes) => {
      const address = exports.allocate(bytes.length)
      new Uint8Array(exports.memory.buffer).set(bytes, address)
      return [address, bytes.length]
    }
    const records = file ? await read(file) : []
    const address = exports.ask(...room(encoder.encode(JSON.stringify(question))), ...room(records))
    const { buffer } = exports.memory
    const length = new DataView(buffer).getUint32(address, true)
    return JSON.parse(decoder.decode(new Uint8Array(buffer, address + 4, length)))
  } catch (error) {
    if (error instanceof DownloadError) return { isDownloadError: true }
    if (['NotReadableError', 'NotFoundError'].includes(error.name)) {
      return { error: `${file.name}: the file has changed or moved; choose the file again` }
    }
    return { error: file ? `${file.name}: cannot be read in this browser (${error.message})` : error.message }
  }
}
