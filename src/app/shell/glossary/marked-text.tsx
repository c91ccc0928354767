import { Fragment, useMemo } from 'react';
import { CodeText } from '../code-text.tsx';
import { findGlossaryTerms } from './find-terms.ts';
import { TermPopover } from './term-popover.tsx';
import { useGlossary } from './use-glossary.ts';

/** Renders text with a popover on each term that the earlier texts do not contain. */
export function MarkedText(props: { readonly text: string; readonly earlierTexts: readonly string[] }) {
  const { text } = props;
  const glossary = useGlossary();
  const earlier = props.earlierTexts.join('. ');
  const matches = useMemo(() => {
    if (glossary === null) return [];
    const explained = new Set(findGlossaryTerms(earlier, glossary).map(({ term }) => term));
    return findGlossaryTerms(text, glossary).filter(({ term }) => !explained.has(term));
  }, [text, earlier, glossary]);
  // A single wrapper keeps the text together if the parent is a grid or flex container.
  return (
    <span>
      {matches.map(({ term, start, end }, index) => (
        <Fragment key={term.id}>
          <CodeText text={text.slice(matches[index - 1]?.end ?? 0, start)} />
          <TermPopover term={term}>{text.slice(start, end)}</TermPopover>
        </Fragment>
      ))}
      <CodeText text={text.slice(matches.at(-1)?.end ?? 0)} />
    </span>
  );
}
