import type { Html } from '#report';

/** Shows a part that the exported report also has. */
export function Markup({ html }: { readonly html: Html }) {
  // biome-ignore lint/security/noDangerouslySetInnerHtml: only the `html` template creates this, and it escapes all text
  return <div dangerouslySetInnerHTML={{ __html: html.markup }} />;
}
