import type { ReactNode } from 'react';
import type { ActivityState } from '#classroom';
import './course.css';

/** A row in a list of activities: its name, some facts about it, and its controls. */
export function ActivityItem(props: {
  readonly name: string;
  readonly facts: readonly string[];
  readonly state?: ActivityState;
  /** Something that needs the instructor's attention. */
  readonly alert?: string | undefined;
  readonly children: ReactNode;
}) {
  return (
    <li className="app-card" data-state={props.state}>
      <div>
        <strong>{props.name}</strong>
        <p className="class-quiet">{props.facts.join(' · ')}</p>
        <p className="course-alert" aria-live="polite">
          {props.alert}
        </p>
      </div>
      <div className="app-row">{props.children}</div>
    </li>
  );
}

/** A button in a list. `subject` completes its accessible name. It stays focusable while it is unavailable. */
export function RowButton(props: {
  readonly label: string;
  readonly subject: string;
  readonly kind?: 'primary' | 'quiet' | undefined;
  readonly isUnavailable?: boolean;
  readonly onClick: () => void;
}) {
  return (
    <button
      type="button"
      className="app-button"
      data-size="small"
      data-kind={props.kind}
      aria-label={`${props.label}: ${props.subject}`}
      aria-disabled={props.isUnavailable}
      onClick={props.isUnavailable ? undefined : props.onClick}
    >
      {props.label}
    </button>
  );
}
