import { writeFileSync } from 'node:fs';
import { renderGlossaryPage } from './glossary-page.ts';

/** Generates the glossary page of the documentation. A test checks that the page is up to date. */
writeFileSync(new URL('../docs/reference/glossary.md', import.meta.url), renderGlossaryPage());
