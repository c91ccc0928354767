import { ActionButton } from '../../../shell/controls/button.tsx';

/** A grid button that is reached with the arrow keys. `label` is its accessible name, including the device. */
export function CellButton(props: {
  readonly label: string;
  readonly text: string;
  readonly onPress: () => void;
}) {
  return (
    <ActionButton size="small" tabIndex={-1} data-cell="" aria-label={props.label} onPress={props.onPress}>
      {props.text}
    </ActionButton>
  );
}
