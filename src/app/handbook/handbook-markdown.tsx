import { Fragment, type ReactNode } from 'react';
import { GlossaryScope, GlossaryText } from '../shell/glossary/glossary-text.tsx';

/**
 * Renders a Markdown subset: paragraphs, headings (`## `), lists (`- `, `1. `), tables (`| `, header row
 * first), *names*, **terms** and `commands`. With `explainsTerms`, glossary terms open their definitions.
 */
export function HandbookMarkdown(props: { readonly text: string; readonly explainsTerms?: boolean }) {
  const { text, explainsTerms = false } = props;
  const blocks = text.split('\n\n').map(parseBlock);
  const prose = blocks
    .flatMap(({ intro, items }) => [intro, ...items])
    .flatMap((line) => line.split(INLINE_MARKUP));
  // A term in bold counts as explained, because the page defines it. A name in italics does not.
  return (
    <GlossaryScope texts={prose.filter((part) => !/^\*[^*]/.test(part))} isDisabled={!explainsTerms}>
      {blocks.map(({ source, heading, intro, isOrdered, items, rows }) => (
        <Fragment key={source}>
          {heading !== undefined && <h3>{heading}</h3>}
          {intro !== '' && <p>{renderProse(intro)}</p>}
          {items.length > 0 && <List items={items} isOrdered={isOrdered} />}
          {rows.length > 0 && <Table rows={rows} />}
        </Fragment>
      ))}
    </GlossaryScope>
  );
}

const LIST_MARKER = /^(?:-|\d+\.) /;

/** Splits a block into an optional heading, a paragraph, and either list items or table rows. */
function parseBlock(source: string) {
  const heading = /^## (.*)/.exec(source)?.[1];
  const lines = source.split('\n').slice(heading === undefined ? 0 : 1);
  const first = lines.findIndex((line) => LIST_MARKER.test(line) || line.startsWith('|'));
  const rest = first < 0 ? [] : lines.slice(first);
  const isTable = rest[0]?.startsWith('|') === true;
  return {
    source,
    heading,
    intro: (first < 0 ? lines : lines.slice(0, first)).join(' '),
    isOrdered: rest[0]?.startsWith('-') === false,
    items: isTable ? [] : rest.map((item) => item.replace(LIST_MARKER, '')),
    rows: isTable ? rest : [],
  };
}

function List({ items, isOrdered }: { readonly items: readonly string[]; readonly isOrdered: boolean }) {
  const Element = isOrdered ? 'ol' : 'ul';
  return (
    <Element>
      {items.map((item) => (
        <li key={item}>{renderProse(item)}</li>
      ))}
    </Element>
  );
}

function Table({ rows }: { readonly rows: readonly string[] }) {
  const [head = [], ...body] = rows.map((row) =>
    row
      .slice(1)
      .split(' | ')
      .map((cell) => cell.replace(/^\|/, '').trim()),
  );
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable regions must be keyboard focusable
    <div className="handbook-table" tabIndex={0} role="group" data-wide={head.length > 2}>
      <table>
        <thead>
          <tr>
            {head.map((cell) => (cell === '' ? <td key={cell} /> : <th key={cell}>{renderInline(cell)}</th>))}
          </tr>
        </thead>
        <tbody>
          {body.map(([name = '', ...cells]) => (
            <tr key={name}>
              <th scope="row" data-column={head[0] || undefined}>
                {renderInline(name)}
              </th>
              {cells.map((cell, column) => (
                <td key={`${head[column + 1]} ${cell}`} data-column={head[column + 1]}>
                  {renderInline(cell)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

const INLINE_MARKUP = /(\*\*[^*]+\*\*|\*[^*]+\*|`[^`]+`)/;

const renderProse = (text: string): ReactNode => renderInline(text, (part) => <GlossaryText text={part} />);

function renderInline(text: string, renderPlain = (part: string): ReactNode => part): ReactNode {
  return text.split(INLINE_MARKUP).map((part, index) => {
    const key = `${index} ${part}`;
    if (part.startsWith('**')) return <strong key={key}>{part.slice(2, -2)}</strong>;
    if (part.startsWith('*')) return <em key={key}>{part.slice(1, -1)}</em>;
    if (part.startsWith('`')) return <code key={key}>{part.slice(1, -1)}</code>;
    return <Fragment key={key}>{renderPlain(part)}</Fragment>;
  });
}
