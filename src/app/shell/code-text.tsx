import { Fragment, type ReactNode } from 'react';
import { splitCodeSpans } from '#kernel';
import './code-text.css';

/** Renders plain text in which commands between backticks appear as code. */
export function CodeText({ text }: { readonly text: string }) {
  const spans = splitCodeSpans(text);
  if (!spans.some(({ isCode }) => isCode)) return text;
  // A single wrapper keeps the text together if the parent is a grid or flex container.
  return (
    <span>
      {spans.map((span, index) =>
        // biome-ignore lint/suspicious/noArrayIndexKey: the same command can occur more than once
        span.isCode ? <Command key={index} line={span.text} /> : span.text,
      )}
    </span>
  );
}

/** Puts each word in its own box, so that lines break only at spaces, unless a word is longer than the line. */
function Command({ line }: { readonly line: string }) {
  const words = line.split(' ').map((word) => <Word key={word} word={word} />);
  return (
    <code className="app-command" translate="no">
      {separate(words, ' ')}
    </code>
  );
}

/** A word that is too long breaks after an equal sign or a backslash, if it has one. */
function Word({ word }: { readonly word: string }) {
  return <span>{separate(word.split(/(?<=[=\\])(?!\\)/), <wbr />)}</span>;
}

const separate = (parts: readonly ReactNode[], separator: ReactNode): ReactNode =>
  parts.map((part, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the same part can occur more than once
    <Fragment key={index}>
      {index > 0 && separator}
      {part}
    </Fragment>
  ));
