import { FileTrigger } from 'react-aria-components';
import { ActionButton, type ActionButtonProps } from './button.tsx';

interface FileButtonProps extends Omit<ActionButtonProps, 'onSelect' | 'onPress'> {
  /** The extensions or media types of the file to select, or `folder` for all the files in a folder. */
  readonly accept: readonly string[] | 'folder';
  readonly onSelect: (files: readonly [File, ...File[]]) => void;
}

/** Opens the browser's file picker. */
export function FileButton({ accept, onSelect, ...props }: FileButtonProps) {
  const select = (files: FileList | null) => {
    const [first, ...others] = files ?? [];
    if (first !== undefined) onSelect([first, ...others]);
  };
  return (
    <FileTrigger
      {...(accept === 'folder' ? { acceptDirectory: true } : { acceptedFileTypes: accept })}
      onSelect={select}
    >
      <ActionButton {...props} />
    </FileTrigger>
  );
}
