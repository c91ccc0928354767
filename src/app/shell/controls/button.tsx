import type { ComponentProps } from 'react';
import { mergeProps, type PressEvent, useObjectRef, usePress } from 'react-aria';
import { classNames } from '#ui';
import './button.css';

interface ButtonAppearance {
  readonly kind?: 'primary' | 'quiet' | 'danger' | undefined;
  readonly size?: 'small' | undefined;
}

interface PlainButtonProps extends Omit<ComponentProps<'button'>, 'onClick' | 'disabled' | 'aria-disabled'> {
  /** Unlike a click, a press does not bubble to the button's ancestors. */
  readonly onPress?: ((event: PressEvent) => void) | undefined;
  /** Ignores presses and does not submit a form. The button stays focusable, so the focus is never lost. */
  readonly isDisabled?: boolean | undefined;
  /** Leaves the focus where it is when the button is clicked or tapped. */
  readonly preventFocusOnPress?: boolean;
}

export type ActionButtonProps = PlainButtonProps & ButtonAppearance;

/** A button without styles, for a control that has its own appearance, such as a hotspot on a diagram. */
export function PlainButton({ ref, onPress, isDisabled, preventFocusOnPress, ...props }: PlainButtonProps) {
  const button = useObjectRef(ref);
  const { pressProps } = usePress({
    ref: button,
    isDisabled: isDisabled === true,
    ...(onPress && { onPress }),
    ...(preventFocusOnPress && { preventFocusOnPress }),
  });
  return (
    <button
      type="button"
      {...mergeProps(props, pressProps)}
      ref={button}
      aria-disabled={isDisabled || undefined}
    />
  );
}

export function ActionButton({ kind, size, className, ...props }: ActionButtonProps) {
  return (
    <PlainButton
      {...props}
      className={classNames('app-button', className)}
      data-kind={kind}
      data-size={size}
    />
  );
}

export function ToggleButton({ isSelected, ...props }: ActionButtonProps & { readonly isSelected: boolean }) {
  return <ActionButton {...props} aria-pressed={isSelected} />;
}

export type LinkButtonProps = ComponentProps<'a'> & ButtonAppearance & { readonly href: string };

/** A real link that looks like a button, so it can be copied or opened in a new tab. */
export function LinkButton({ kind, size, className, ...props }: LinkButtonProps) {
  return <a {...props} className={classNames('app-button', className)} data-kind={kind} data-size={size} />;
}
