import { useState } from 'react';
import type { HelpTopic } from '#consoles';
import { Book } from './book.tsx';
import { pageOfTopic } from './links.ts';
import { TurnContext } from './page-link.tsx';
import type { PageId } from './pages.ts';

/** The page or console help topic to open, or null for the table of contents. */
export type Opening = PageId | HelpTopic | null;

/** A handbook that navigates between pages without changing the URL. */
export function HandbookSheet({ at }: { readonly at: Opening }) {
  const [page, setPage] = useState(at === null || typeof at === 'string' ? at : pageOfTopic(at));
  return (
    <TurnContext value={setPage}>
      <Book page={page} />
    </TurnContext>
  );
}
