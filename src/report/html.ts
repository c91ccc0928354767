/** Markup in which all text has been escaped. Only `html` creates it. */
export interface Html {
  readonly markup: string;
}

type Content = Html | string | number | false | null | undefined | readonly Content[];

function toMarkup(content: Content): string {
  if (content === false || content === null || content === undefined) return '';
  if (typeof content !== 'object')
    return String(content).replace(/[&<>"']/g, (one) => `&#${one.charCodeAt(0)};`);
  return 'markup' in content ? content.markup : content.map(toMarkup).join('');
}

/** Builds markup from a template. Strings are inserted as text, so a user's names cannot become elements. */
export const html = (parts: TemplateStringsArray, ...values: readonly Content[]): Html => ({
  markup: parts.map((part, index) => part + toMarkup(values[index])).join(''),
});

/** Returns a table whose first column has the row headings. Each cell names its column, for a narrow screen. */
export const table = (
  columns: readonly string[],
  rows: readonly (readonly Content[])[],
  className = '',
): Html =>
  html`<table class="${className}"><thead><tr>${columns.map((column) => html`<th scope="col">${column}</th>`)}</tr></thead><tbody>${rows.map(
    ([heading, ...cells]) =>
      html`<tr><th scope="row">${heading}</th>${cells.map((cell, index) => html`<td data-label="${columns[index + 1]}">${cell}</td>`)}</tr>`,
  )}</tbody></table>`;
