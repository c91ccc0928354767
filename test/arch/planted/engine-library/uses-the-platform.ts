// The engine is compiled without browser or Node.js types, so each of these globals must cause an error.
export const unknown = [document, window, setTimeout, process, performance, fetch, crypto, console, structuredClone];
