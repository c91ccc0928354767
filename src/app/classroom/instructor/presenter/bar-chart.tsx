import { formatNumber } from '#i18n';
import { CodeText } from '../../../shell/code-text.tsx';
import type { Tally } from './tallies.ts';

/** Draws each count as a share of `total`. If `total` is null, it shows only the labels. */
export function BarChart(props: { readonly tallies: readonly Tally[]; readonly total: number | null }) {
  const { tallies, total } = props;
  return (
    <ul className="presenter-bars">
      {tallies.map(({ id, label, count, isHighlighted, note }) => (
        <li key={id} data-highlighted={isHighlighted}>
          <span>
            <CodeText text={label} />
            {note !== undefined && (
              <small>
                <CodeText text={note} />
              </small>
            )}
          </span>
          {total !== null && (
            <>
              <strong>{formatNumber(count)}</strong>
              <span
                className="presenter-bar"
                style={{ inlineSize: `${(100 * count) / Math.max(1, total)}%` }}
              />
            </>
          )}
        </li>
      ))}
    </ul>
  );
}
