import { type ReactNode, use } from 'react';
import { Popover, type PopoverProps } from 'react-aria-components';
import { classNames } from '../class-names.ts';
import { DesktopElementContext } from '../window/desktop-element-context.ts';

export interface DesktopPopoverProps extends Omit<PopoverProps, 'className' | 'boundaryElement'> {
  readonly className?: string;
}

/** A popover for menus and drop-down lists that stays within the bounds of its simulated desktop. */
export function DesktopPopover({ className, ...props }: DesktopPopoverProps): ReactNode {
  const desktop = use(DesktopElementContext);
  return (
    <Popover
      containerPadding={0}
      {...(desktop === null ? {} : { boundaryElement: desktop })}
      {...props}
      className={classNames('classic c-popover', desktop?.matches('.c-modern') && 'c-modern', className)}
    />
  );
}
