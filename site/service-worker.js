// Keeps what was loaded, for when there is no network. With one, everything is loaded again.

const PAGE = [
  './', 'page.css', 'report.css', 'page.js', 'worker.js', 'icon.svg',
  'copartition-keys.wasm', 'copartition.wasm', 'example.ndjson',
]

addEventListener('install', (event) => {
  event.waitUntil(caches.open('copartition').then((cache) => cache.addAll(PAGE)))
})

// The first visit needs the cache too, because it loads some files only when they are used.
addEventListener('activate', (event) => event.waitUntil(clients.claim()))

addEventListener('fetch', (event) => {
  const { request } = event
  if (request.method === 'GET' && request.url.startsWith(registration.scope)) {
    event.respondWith(respond(request))
  }
})

async function respond(request) {
  const cache = await caches.open('copartition')
  try {
    const response = await fetch(request)
    if (response.ok) await cache.put(request, response.clone())
    return response
  } catch (error) {
    // A folder and its `index.html` are one page, which may have been opened under either address.
    const folder = request.url.replace(/\/index\.html(?=$|[?#])/, '/')
    const options = { ignoreSearch: true }
    const kept = (await cache.match(request, options)) ?? (await cache.match(folder, options))
    if (kept) return kept
    throw error
  }
}
