/** Downloads a value as a JSON file. */
export function downloadJson(fileName: string, value: unknown): void {
  download(fileName, new Blob([JSON.stringify(value, null, 1)], { type: 'application/json' }));
}

/** Downloads a string as a text file. */
export function downloadText(fileName: string, text: string): void {
  download(fileName, new Blob([text], { type: 'text/plain' }));
}

/** Downloads a blob as a file. */
export function download(fileName: string, data: Blob): void {
  const url = URL.createObjectURL(data);
  const link = document.createElement('a');
  link.href = url;
  link.download = fileName;
  link.click();
  // Give the browser time to start the download before revoking the URL.
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}
