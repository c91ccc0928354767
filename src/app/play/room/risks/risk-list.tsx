import { type StatusTone, ToneIcon } from '../../../shell/tone.tsx';
import './risks.css';

export interface RiskLine {
  readonly tone: StatusTone;
  readonly text: string;
}

/** Lists findings with their icons. A repeated finding is listed once. */
export function RiskList({ lines }: { readonly lines: readonly RiskLine[] }) {
  return (
    <ul className="risk-list">
      {[...new Map(lines.map(({ text, tone }) => [text, tone]))].map(([text, tone]) => (
        <li key={text} data-tone={tone}>
          <span>
            <ToneIcon tone={tone} />
          </span>
          {text}
        </li>
      ))}
    </ul>
  );
}
