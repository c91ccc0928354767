export const Raw = ({ size }: { readonly size: string }) => (
  <form>
    <input name="title" />
    <button type="submit">Save</button>
    <a className="wide app-button" href="#/course">
      Course map
    </a>
    <p className={`app-card ${size}`}>A card</p>
  </form>
);

export const findButton = () => document.querySelector('.app-button');
