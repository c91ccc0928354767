import { Fragment } from 'react';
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

/** Puts each word in its own box, so that a line breaks inside a word only if the word is longer than the line. */
function Command({ line }: { readonly line: string }) {
  return (
    <code className="app-command" translate="no">
      {line.split(' ').map((word, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the same word can occur more than once
        <Fragment key={index}>
          {index > 0 && ' '}
          <span>{word}</span>
        </Fragment>
      ))}
    </code>
  );
}
