import { useState } from 'react';

/** A dismissible notice with one action button. Once dismissed, it stays hidden until it is remounted. */
export function ClosableNotice(props: {
  readonly isShown: boolean;
  readonly className: string;
  readonly role: 'alert' | 'status';
  readonly text: string;
  readonly action: string;
  readonly isPrimary?: boolean;
  readonly onAction: () => void;
  readonly close: string;
}) {
  const [isClosed, setIsClosed] = useState(false);
  if (!props.isShown || isClosed) return null;
  return (
    <div className={`app-notice ${props.className}`} role={props.role}>
      <p>{props.text}</p>
      <div className="app-row">
        <button
          type="button"
          className="app-button"
          data-size="small"
          data-kind={props.isPrimary === true ? 'primary' : undefined}
          onClick={props.onAction}
        >
          {props.action}
        </button>
        <button
          type="button"
          className="app-button"
          data-size="small"
          data-kind="quiet"
          onClick={() => setIsClosed(true)}
        >
          {props.close}
        </button>
      </div>
    </div>
  );
}
