/** A drop-down list with a visible label. An empty value stands for no choice. */
export function SelectField(props: {
  readonly label: string;
  /** The accessible name, if the label does not identify the object. It must contain the label. */
  readonly name?: string;
  readonly value: string;
  readonly options: readonly (readonly [value: string, text: string])[];
  readonly onChange: (value: string) => void;
}) {
  return (
    <label className="challenge-field" data-empty={props.value === ''}>
      <span>{props.label}</span>
      <select
        className="app-select"
        aria-label={props.name ?? props.label}
        value={props.value}
        onChange={(event) => props.onChange(event.target.value)}
      >
        {props.options.map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

/** Call this before removing the focused control, so that the keyboard position stays in its section. */
export function keepFocusInSection(): void {
  document.activeElement?.parentElement
    ?.closest<HTMLElement>('[tabindex="-1"]')
    ?.focus({ preventScroll: true });
}
