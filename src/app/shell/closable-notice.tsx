import { useState } from 'react';
import { ActionButton } from './controls/button.tsx';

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
        <ActionButton
          size="small"
          kind={props.isPrimary === true ? 'primary' : undefined}
          onPress={props.onAction}
        >
          {props.action}
        </ActionButton>
        <ActionButton size="small" kind="quiet" onPress={() => setIsClosed(true)}>
          {props.close}
        </ActionButton>
      </div>
    </div>
  );
}
