import { html } from './html.ts';

/** The page size is left to the print dialog. The content fits both A4 and Letter. */
export const reportStyle = html`<style>
@page { margin: 14mm 15mm; @bottom-right { content: counter(page); font: 9pt sans-serif; } }
body { max-width: 60rem; margin: 0 auto; padding: 1rem; background: #fff; color: #000; font: 1rem/1.4 system-ui, sans-serif; overflow-wrap: break-word; }
h1 { margin: 0; font-size: 1.7em; }
h2 { margin: 1.3em 0 0.4em; border-bottom: 1.5px solid; font-size: 1.35em; }
h3 { margin: 1em 0 0.35em; font-size: 1.05em; }
h2, h3 { break-after: avoid; }
p { margin: 0.4em 0; }
small { display: block; font-size: 0.88em; font-weight: 400; }
.notice { padding: 0.5em 0.8em; border: 1px solid #777; background: #f4f4f4; }
table { width: 100%; border-collapse: collapse; font-size: 0.9em; }
th, td { padding: 0.15em 0.45em; border: 1px solid #777; text-align: start; vertical-align: top; }
th { font-weight: 600; }
.failures :is(th, td) { width: 33%; }
tr, li, figure { break-inside: avoid; }
figure { margin: 0.6em 0 0; }
.handout-legend { display: flex; flex-wrap: wrap; gap: 0 1.5em; margin: 0.3em 0; }
.handout-legend, .runbook, .columns { padding: 0; list-style: none; }
.columns { columns: 22em; font-size: 0.85em; }
.runbook > li { padding: 0.5em 0.8em; border-top: 1px solid #777; }
.runbook > .event { border-inline-start: 4px double; background: #f4f4f4; }
.runbook h3 { margin: 0; }
pre { margin: 0.3em 0; padding: 0.4em 0.6em; border: 1px solid #777; font-size: 0.92em; white-space: normal; }
code { display: block; padding-inline-start: 2ch; font-family: ui-monospace, Consolas, monospace; text-indent: -2ch; white-space: pre-wrap; overflow-wrap: anywhere; }
dl { display: grid; grid-template-columns: 9em minmax(0, 1fr); gap: 0.15em 0.8em; margin: 0.3em 0 0; }
dt { font-weight: 600; }
dd { margin: 0; }
@media screen and (max-width: 40rem) {
  thead, td:empty { display: none; }
  tr, dl { display: block; }
  tr { padding-block: 0.3em; border-top: 1px solid #777; }
  th, td, .failures :is(th, td) { display: block; width: auto; border: 0; }
  td::before { content: attr(data-label) ": "; }
}
section:has(.runbook):not(:first-of-type) { break-before: page; }
@media print { body { max-width: none; padding: 0 1px; font-size: 10pt; } }
</style>`;

/** A diagram with more computers than this is too small to read on a portrait page. */
export const MAX_PORTRAIT_COMPUTERS = 6;

export const landscapeStyle = html`<style>@page { size: landscape; }</style>`;
