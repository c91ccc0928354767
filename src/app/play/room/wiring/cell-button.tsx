import { ActionButton, type ActionButtonProps } from '../../../shell/controls/button.tsx';

interface CellButtonProps extends Pick<ActionButtonProps, 'kind' | 'className' | 'aria-expanded'> {
  readonly label: string;
  readonly text: string;
  readonly onPress: () => void;
}

/** A grid button that is reached with the arrow keys. `label` is its accessible name, including the device. */
export function CellButton({ label, text, ...button }: CellButtonProps) {
  return (
    <ActionButton {...button} size="small" tabIndex={-1} data-cell="" aria-label={label}>
      {text}
    </ActionButton>
  );
}
