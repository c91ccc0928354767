import type { ReactNode } from 'react';
import { Card } from './controls/card.tsx';
import type { Problem } from './problem/problem-store.ts';
import { ReportProblemButton } from './problem/report-button.tsx';
import './notice-page.css';

/** A full-page message with action buttons, shown when the requested screen is unavailable. */
export function NoticePage(props: {
  readonly tone: 'alarm' | 'warning' | 'neutral';
  readonly title: string;
  readonly children: ReactNode;
  readonly actions?: ReactNode;
  /** Set if the page shows an error. The page then offers to report it. */
  readonly problem?: Problem | undefined;
}) {
  return (
    <div className="app-screen">
      <Card as="main" className="notice-page" id="main" tabIndex={-1} data-tone={props.tone}>
        <RackUnit />
        <h1>{props.title}</h1>
        {props.children}
        {(props.actions !== undefined || props.problem !== undefined) && (
          <div className="app-row notice-actions">
            {props.actions}
            {props.problem !== undefined && <ReportProblemButton problem={props.problem} />}
          </div>
        )}
      </Card>
    </div>
  );
}

/** A decorative server front panel whose LED color matches the message's severity. */
function RackUnit() {
  return (
    <svg className="notice-art" viewBox="0 0 320 44" width="320" height="44" aria-hidden="true">
      <rect x="0.5" y="0.5" width="319" height="43" rx="3" className="notice-face" />
      {[14, 54, 94, 134].map((x) => (
        <rect key={x} x={x} y="9" width="34" height="26" rx="2" className="notice-bay" />
      ))}
      {[12, 18, 24, 30].map((y) => (
        <path key={y} d={`M190 ${y} H256`} className="notice-vent" />
      ))}
      <circle cx="286" cy="22" r="14" className="notice-glow" />
      <circle cx="286" cy="22" r="5" className="notice-lamp" />
    </svg>
  );
}
