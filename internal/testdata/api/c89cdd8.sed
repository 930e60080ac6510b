# The edits that the programs of c89cdd8 need. See CHANGELOG.md.
s/Verdict: string(p\.Verdict)/Verdict: p.Verdict/
s/traces\.Render(\(.*\)traces\.RenderOptions/render.Render(\1render.Options/
s|"mc/specs"|&; "mc/traces/render"|
