import { Fragment, type ReactNode } from 'react';

/**
 * Renders a Markdown subset: paragraphs, headings (`## `), lists (`- `, `1. `), tables (`| `, header row
 * first), *names*, **terms** and `commands`.
 */
export function HandbookMarkdown({ text }: { readonly text: string }) {
  return text.split('\n\n').map((block) => <Block key={block} lines={block.split('\n')} />);
}

const LIST_MARKER = /^(?:-|\d+\.) /;

function Block({ lines }: { readonly lines: readonly string[] }) {
  const [heading = '', ...below] = lines;
  if (heading.startsWith('## '))
    return (
      <>
        <h3>{heading.slice(3)}</h3>
        <Block lines={below} />
      </>
    );
  const first = lines.findIndex((line) => LIST_MARKER.test(line) || line.startsWith('|'));
  const intro = (first < 0 ? lines : lines.slice(0, first)).join(' ');
  const rest = first < 0 ? [] : lines.slice(first);
  return (
    <>
      {intro !== '' && <p>{renderInline(intro)}</p>}
      {rest.length > 0 && (rest[0]?.startsWith('|') === true ? <Table rows={rest} /> : <List items={rest} />)}
    </>
  );
}

function List({ items }: { readonly items: readonly string[] }) {
  const Element = items[0]?.startsWith('-') === true ? 'ul' : 'ol';
  return (
    <Element>
      {items.map((item) => (
        <li key={item}>{renderInline(item.replace(LIST_MARKER, ''))}</li>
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

function renderInline(text: string): ReactNode {
  return text.split(INLINE_MARKUP).map((part, index) => {
    const key = `${index} ${part}`;
    if (part.startsWith('**')) return <strong key={key}>{part.slice(2, -2)}</strong>;
    if (part.startsWith('*')) return <em key={key}>{part.slice(1, -1)}</em>;
    if (part.startsWith('`')) return <code key={key}>{part.slice(1, -1)}</code>;
    return <Fragment key={key}>{part}</Fragment>;
  });
}
