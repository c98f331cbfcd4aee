"""Query an archive: tables, SQL, search, meetings, people and RAG histories."""
