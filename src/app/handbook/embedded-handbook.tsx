import { useState } from 'react';
import type { HelpTopicRef } from '#consoles';
import { HandbookBrowser } from './handbook-browser.tsx';
import { getPageForHelpTopic } from './links.ts';
import { type LinkTarget, PageNavigationContext } from './page-link.tsx';

/** The page or console help topic to open, or null for the table of contents. */
export type HandbookTarget = LinkTarget | HelpTopicRef | null;

/** A handbook that navigates between pages without changing the URL. */
export function EmbeddedHandbook({ at }: { readonly at: HandbookTarget }) {
  const [page, setPage] = useState(at === null || typeof at === 'string' ? at : getPageForHelpTopic(at));
  return (
    <PageNavigationContext value={setPage}>
      <HandbookBrowser page={page} />
    </PageNavigationContext>
  );
}
