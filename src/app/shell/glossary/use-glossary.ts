import { useSyncExternalStore } from 'react';
import { i18n, onLanguageChange } from '#i18n';
import { createGlossary, type Glossary, type GlossaryMessages } from './glossary.ts';

const glossaries = new WeakMap<GlossaryMessages, Glossary>();

function getGlossary(): Glossary | null {
  const messages: GlossaryMessages | undefined = i18n.getResourceBundle(i18n.language, 'glossary');
  if (messages === undefined) return null;
  const glossary = glossaries.get(messages) ?? createGlossary(messages);
  glossaries.set(messages, glossary);
  return glossary;
}

/** Returns the glossary in the current language, or null until its translation chunk has loaded. */
export function useGlossary(): Glossary | null {
  return useSyncExternalStore(onLanguageChange, getGlossary, getGlossary);
}
