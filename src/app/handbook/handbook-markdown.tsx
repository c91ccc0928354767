import { Fragment, type ReactNode } from 'react';

/**
 * Renders a Markdown subset: paragraphs, lists (`- `), tables (`| `, header row first), *names*, **terms**
 * and `commands`.
 */
export function HandbookMarkdown({ text }: { readonly text: string }) {
  return text.split('\n\n').map((block) => <Block key={block} lines={block.split('\n')} />);
}

function Block({ lines }: { readonly lines: readonly string[] }) {
  const first = lines.findIndex((line) => /^(?:- |\|)/.test(line));
  if (first < 0) return <p>{renderInline(lines.join(' '))}</p>;
  const intro = lines.slice(0, first).join(' ');
  const rest = lines.slice(first);
  return (
    <>
      {intro !== '' && <p>{renderInline(intro)}</p>}
      {rest[0]?.startsWith('|') === true ? (
        <Table rows={rest} />
      ) : (
        <ul>
          {rest.map((line) => (
            <li key={line}>{renderInline(line.slice(2))}</li>
          ))}
        </ul>
      )}
    </>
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
