import { type ReactNode, useId } from 'react';
import { classNames } from '../class-names.ts';
import { VisuallyHidden } from '../visually-hidden.tsx';

export interface ButtonProps {
  readonly children: ReactNode;
  readonly onPress?: () => void;
  readonly isDisabled?: boolean;
  /** Why the button is disabled. A button with a reason stays focusable so that the reason can be read. */
  readonly reason?: string | undefined;
  /** Called when the button is pressed while it is disabled but still focusable. */
  readonly onDisabledPress?: () => void;
  /** Keeps the button focusable while disabled. Use it for buttons that disable themselves when pressed. */
  readonly keepsFocus?: boolean;
  /** Draws the black border that marks the default button. */
  readonly isDefault?: boolean;
  readonly type?: 'button' | 'submit';
  /** The accessible name of an icon-only button. */
  readonly label?: string;
  readonly isPressed?: boolean;
  readonly className?: string;
}

/** A classic Windows push button. */
export function Button(props: ButtonProps): ReactNode {
  const reasonId = useId();
  const isDisabled = props.isDisabled === true;
  const hasReason = isDisabled && props.reason !== undefined && props.reason !== '';
  return (
    <>
      <button
        type={props.type ?? 'button'}
        className={classNames('c-button', props.isDefault && 'is-default', props.className)}
        disabled={isDisabled && !hasReason && props.keepsFocus !== true}
        {...(isDisabled ? { 'aria-disabled': true } : {})}
        {...(hasReason ? { 'aria-describedby': reasonId, title: props.reason } : {})}
        {...(props.label === undefined ? {} : { 'aria-label': props.label })}
        {...(props.isPressed === undefined ? {} : { 'aria-pressed': props.isPressed })}
        {...(props.isDefault ? { 'data-default': true } : {})}
        onClick={(event) => {
          if (isDisabled) {
            event.preventDefault();
            props.onDisabledPress?.();
          } else props.onPress?.();
        }}
      >
        <span className="c-button-face">{props.children}</span>
      </button>
      {hasReason ? <VisuallyHidden id={reasonId}>{props.reason}</VisuallyHidden> : null}
    </>
  );
}
