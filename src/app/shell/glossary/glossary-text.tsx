import { createContext, type ReactNode, use, useEffect, useSyncExternalStore } from 'react';
import { createStore } from '../../platform/store/external-store.ts';
import { CodeText } from '../code-text.tsx';
import type { MarkedText } from './marked-text.tsx';

const ScopeContext = createContext<{ readonly texts: readonly string[]; readonly isDisabled: boolean }>({
  texts: [],
  isDisabled: false,
});

const markedText = createStore<{ readonly MarkedText: typeof MarkedText } | null>(null);

/** Loads the glossary and the code that marks its terms. */
export async function loadGlossary(): Promise<void> {
  markedText.set(await import('./marked-text.tsx'));
}

/** Marks each term only once in several `GlossaryText` elements, such as the paragraphs of a page. */
export function GlossaryScope(props: {
  /** The `text` of every element, in reading order. */
  readonly texts: readonly string[];
  /** Marks no terms, as exams require. */
  readonly isDisabled?: boolean;
  readonly children: ReactNode;
}) {
  const { texts, isDisabled = false } = props;
  return <ScopeContext value={{ texts, isDisabled }}>{props.children}</ScopeContext>;
}

/**
 * Renders text like `CodeText`. Once the glossary has loaded, the first occurrence of each term outside a
 * command opens its definition. Terms are buttons, so do not use this inside a link, button or label.
 */
export function GlossaryText({ text }: { readonly text: string }) {
  const { texts, isDisabled } = use(ScopeContext);
  const loaded = useSyncExternalStore(markedText.subscribe, markedText.get, markedText.get);
  const needsLoading = loaded === null && !isDisabled;
  useEffect(() => {
    // The text is complete without definitions. After a failed download, the next text to appear retries it.
    if (needsLoading) loadGlossary().catch(() => {});
  }, [needsLoading]);
  if (loaded === null || isDisabled) return <CodeText text={text} />;
  return <loaded.MarkedText text={text} earlierTexts={texts.slice(0, Math.max(0, texts.indexOf(text)))} />;
}
