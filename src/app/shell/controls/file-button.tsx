import { type ChangeEvent, useRef } from 'react';
import { ActionButton, type ActionButtonProps } from './button.tsx';

interface FileButtonProps extends Omit<ActionButtonProps, 'onSelect' | 'onPress'> {
  /** The extensions or media types of the file to select, or `folder` for all the files in a folder. */
  readonly accept: readonly string[] | 'folder';
  readonly onSelect: (files: readonly [File, ...File[]]) => void;
}

/** Opens the browser's file picker. React Aria's `FileTrigger` would add 4 kB to the title page. */
export function FileButton({ accept, onSelect, ...props }: FileButtonProps) {
  const input = useRef<HTMLInputElement>(null);
  const select = ({ target }: ChangeEvent<HTMLInputElement>) => {
    const [first, ...others] = target.files ?? [];
    // Allow the same file to be selected again.
    target.value = '';
    if (first !== undefined) onSelect([first, ...others]);
  };
  return (
    <>
      <ActionButton {...props} onPress={() => input.current?.click()} />
      <input
        ref={input}
        type="file"
        hidden
        {...(accept === 'folder' ? { webkitdirectory: '' } : { accept: accept.join() })}
        onChange={select}
      />
    </>
  );
}
