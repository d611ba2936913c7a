/* Generated from src/view/draw/palette.rs by `LAMPLIGHT_WRITE=1 cargo test -p lamplight-draw palette`. */

export const PUBLIC_COLOURS = `
:host {
  --_paper: var(--lamplight-paper, light-dark(#faf8f3,#15161a));
  --_raised: var(--lamplight-raised, light-dark(#ffffff,#1d1f24));
  --_ink: var(--lamplight-ink, light-dark(#1e1f23,#edebe4));
  --_muted: var(--lamplight-muted, light-dark(#676259,#a6a39b));
  --_edge: var(--lamplight-edge, light-dark(#d8d0c2,#3d4048));
  --_mesh: var(--lamplight-mesh, light-dark(#e4dccf,#30333a));
  --_focus: var(--lamplight-focus, light-dark(#1565b8,#86bdf5));
  --_accent: var(--lamplight-accent, light-dark(#a86400,#f9b93f));
}
figure {
  --lamplight-paper: var(--_paper);
  --lamplight-raised: var(--_raised);
  --lamplight-ink: var(--_ink);
  --lamplight-muted: var(--_muted);
  --lamplight-edge: var(--_edge);
  --lamplight-mesh: var(--_mesh);
  --lamplight-focus: var(--_focus);
  --lamplight-accent: var(--_accent);
}
.palette {
  --paper: var(--lamplight-paper);
  --raised: var(--lamplight-raised);
  --ink: var(--lamplight-ink);
  --muted: var(--lamplight-muted);
  --edge: var(--lamplight-edge);
  --lane: var(--lamplight-mesh);
  --focus: var(--lamplight-focus);
  --cursor: var(--lamplight-accent);
}
`;

export const BAD = "light-dark(#c33821,#f08770)";
