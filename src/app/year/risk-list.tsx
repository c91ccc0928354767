import { ToneIcon } from '../shell/tone.tsx';
import type { RiskLine } from './open-risks.ts';

/** Lists findings with their icons. A repeated finding is listed once. */
export function RiskList({ lines }: { readonly lines: readonly RiskLine[] }) {
  return (
    <ul className="year-risks">
      {[...new Map(lines.map(({ text, tone }) => [text, tone]))].map(([text, tone]) => (
        <li key={text} data-tone={tone}>
          <span className="year-story-icon">
            <ToneIcon tone={tone} />
          </span>
          {text}
        </li>
      ))}
    </ul>
  );
}
