/** A grid button that is reached with the arrow keys. `label` is its accessible name, including the device. */
export function CellButton(props: {
  readonly label: string;
  readonly text: string;
  readonly onPress: () => void;
}) {
  return (
    <button
      type="button"
      className="app-button"
      data-size="small"
      tabIndex={-1}
      data-cell=""
      aria-label={props.label}
      onClick={props.onPress}
    >
      {props.text}
    </button>
  );
}
