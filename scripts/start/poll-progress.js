// Keeps the progress page current, and loads the game when it is built. Browsers run this file as it is.
const POLL_MS = 500;
const SERVICE_UNAVAILABLE = 503;

function showPage(html) {
  const latest = new DOMParser().parseFromString(html, 'text/html');
  for (const element of document.querySelectorAll('[data-refresh]')) {
    const replacement = latest.getElementById(element.id);
    // Replacing unchanged content would make screen readers announce it again.
    if (!element.isEqualNode(replacement)) element.replaceChildren(...replacement.childNodes);
  }
}

async function poll() {
  const stopped = document.getElementById('stopped');
  try {
    const response = await fetch('/', { cache: 'no-store' });
    // Reloading keeps the URL, including its route.
    if (response.status !== SERVICE_UNAVAILABLE) return location.reload();
    showPage(await response.text());
    stopped.hidden = true;
  } catch {
    stopped.hidden = false;
  }
  setTimeout(poll, POLL_MS);
}

setTimeout(poll, POLL_MS);
